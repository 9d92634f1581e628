/**
 * Field kinds for nullable message fields. At run time they equal the plain kinds; only the message
 * types derived from schemas differ.
 */
declare const NULLABLE_BRAND: unique symbol;

/** A type brand that marks a field kind as nullable. */
export interface NullableFieldBrand {
  readonly [NULLABLE_BRAND]: true;
}

export const intOrNull = 'int' as 'int' & NullableFieldBrand;
export const textOrNull = 'text' as 'text' & NullableFieldBrand;
export const idOrNull = 'id' as 'id' & NullableFieldBrand;
