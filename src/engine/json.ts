// All state is plain JSON, which makes it simple to save, fork, compare and checkpoint.

export type Scalar = null | boolean | number | string
export type Json = Scalar | readonly Json[] | { readonly [key: string]: Json }
