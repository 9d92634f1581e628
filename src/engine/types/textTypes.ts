/** Types for texts before translation. */

/** English texts by translation key. They are i18next templates with `{{name}}` or `{{name, format}}` placeholders. */
export type Texts = { readonly [key: string]: string };

/** An untranslated sentence: the translation key of its template and the placeholder values. */
export interface TranslatablePhrase {
  /** Key in the presentation's texts or in the UI's text catalog. */
  readonly key: string;
  readonly values?: { readonly [name: string]: string | number };
}
