// Lets the pointer pick a node wherever a placement figure names it. The node's card is the accessible control.

export type OnPress = ((node: string) => void) | undefined

export function pressable(
  node: string,
  onPress: OnPress,
): { readonly 'data-pressable'?: string; readonly onClick?: () => void } {
  return onPress ? { 'data-pressable': node, onClick: () => onPress(node) } : {}
}
