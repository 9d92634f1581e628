/**
 * Schema types for message fields that may be null. They differ from the non-nullable ones only at
 * compile time.
 */
declare const NULLABLE_BRAND: unique symbol;

/** A type brand that marks a field kind as nullable. */
export interface NullableFieldBrand {
  readonly [NULLABLE_BRAND]: true;
}

export const intOrNull = 'int' as 'int' & NullableFieldBrand;
export const textOrNull = 'text' as 'text' & NullableFieldBrand;
export const idOrNull = 'id' as 'id' & NullableFieldBrand;
