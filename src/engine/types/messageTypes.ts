/** Messages and their schemas. */
import type { NullableFieldBrand } from '../../lib/nullableMessageFields';
import type { Json } from './valueTypes';

/**
 * The type of a message field, which determines how it is hashed and displayed. For a nullable
 * field, use `intOrNull`, `textOrNull` or `idOrNull`. `maybe` is an optional field, which is not
 * hashed when absent.
 */
export type MessageFieldKind =
  | 'int'
  | 'bool'
  | 'text'
  | 'id'
  | 'json'
  | { readonly list: MessageFieldKind | MessageSchema }
  | { readonly maybe: 'int' | 'bool' | 'text' | 'id' };

/**
 * The fields of a message type. They are hashed in the order declared. `{ '*': 'json' }` allows any
 * fields.
 */
export type MessageSchema = { readonly [field: string]: MessageFieldKind };

/** The TypeScript type of a field of kind `K`. */
type ValueOf<K> =
  | (K extends NullableFieldBrand ? null : never)
  | (K extends 'int'
      ? number
      : K extends 'bool'
        ? boolean
        : K extends 'text' | 'id'
          ? string
          : K extends { readonly maybe: infer Inner }
            ? ValueOf<Inner>
            : K extends { readonly list: infer Item }
              ? readonly (Item extends MessageFieldKind ? ValueOf<Item> : MessageFieldsOf<Item>)[]
              : K extends 'json'
                ? Json
                : never);

interface OptionalField {
  readonly maybe: MessageFieldKind;
}

/** The TypeScript type of the fields that a message schema declares. */
export type MessageFieldsOf<S> = {
  readonly [F in keyof S as S[F] extends OptionalField ? never : F]: ValueOf<S[F]>;
} & {
  readonly [F in keyof S as S[F] extends OptionalField ? F : never]?: ValueOf<S[F]>;
};

/** The TypeScript message types that a table of schemas declares. */
export type MessagesOf<T> = { readonly [M in keyof T]: MessageFieldsOf<T[M]> };

/** A layer's message types, mapping each type name to its fields. */
export type MessageMap = { readonly [type: string]: object };

/** A message as a handler sends it: its type and its fields in one plain object. */
export type MessageOf<M extends MessageMap> = {
  [K in keyof M & string]: { readonly type: K } & Readonly<M[K]>;
}[keyof M & string];

/** A message of any type. */
export interface AnyMessage {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A client request sent to the cluster by a user or a workload. */
export type ClientOperation =
  | { readonly put: readonly [string, string] }
  | { readonly get: string };
