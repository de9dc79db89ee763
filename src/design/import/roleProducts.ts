// Converts between a shape's role and a component's kind and product.

import type { Component } from '../design.ts'
import type { Kind } from '../kinds.ts'
import { findProduct, guessProduct, type Product } from '../products.ts'
import type { ShapeRole } from './imported.ts'

export const GENERIC_PRODUCTS = ['gateway', 'object-store', 'provider', 'client-devices'] as const

export function kindOfRole(role: ShapeRole): Kind {
  return findProduct(role)?.kind ?? (role as Kind)
}

export function roleOfComponent({ kind, product }: Pick<Component, 'kind' | 'product'>): ShapeRole {
  if (product === 's3') return 'object-store'
  return GENERIC_PRODUCTS.find((id) => id === product) ?? kind
}

/** The product that the label names if it fits the role, or else the role's generic product. */
export function chooseProduct(label: string, role: ShapeRole): Product | undefined {
  if (role === 'store' && !guessProduct(label, 'store') && guessProduct(label, 'cache')?.id === 'redis')
    return { ...findProduct('redis')!, kind: 'store' }
  const named = guessProduct(label, kindOfRole(role))
  return named !== undefined && roleOfComponent({ kind: named.kind, product: named.id }) === role
    ? named
    : findProduct(role)
}
