// Converts between a shape's role and a component's kind and product.

import { type Component, type Design, findComponent, fullLabelOf } from '../design.ts'
import { type DesignEditResult, setKind } from '../edit.ts'
import type { Kind } from '../kinds.ts'
import { findProduct } from '../products/catalog.ts'
import { setProduct } from '../products/edit.ts'
import type { Product } from '../products/family.ts'
import { findNamedProduct } from '../products/names.ts'
import type { ShapeRole } from './imported.ts'

export const GENERIC_PRODUCTS = ['gateway', 'object-store', 'provider', 'client-devices'] as const

export function kindOfRole(role: ShapeRole): Kind {
  return findProduct(role)?.kind ?? (role as Kind)
}

export function roleOfComponent({ kind, product }: Pick<Component, 'kind' | 'product'>): ShapeRole {
  const role = findProduct(product)?.family.role
  return GENERIC_PRODUCTS.find((id) => id === role) ?? kind
}

/** The product that the label names, or else the role's generic product, if it has one. */
export function chooseProduct(label: string, role: ShapeRole | 'telemetry'): Product | undefined {
  return findNamedProduct(label, role) ?? findProduct(role === 'telemetry' ? 'monitoring' : role)
}

/** Changes a component's kind, and gives it the product that fits its label in that role. */
export function setRole(design: Design, name: string, role: ShapeRole): DesignEditResult {
  const generic = setProduct(design, name, null)
  const retyped = generic.ok ? setKind(generic.value, name, kindOfRole(role)) : generic
  if (!retyped.ok) return retyped
  const product = chooseProduct(fullLabelOf(findComponent(design, name)!), role)
  return product ? setProduct(retyped.value, name, product.id) : retyped
}
