export function install(): void
