// Integer powers by repeated multiplication, because the result of `**` can differ between platforms.

export function power(base: number, exponent: number): number {
  let product = 1
  for (let i = 0; i < exponent; i++) product *= base
  return product
}
