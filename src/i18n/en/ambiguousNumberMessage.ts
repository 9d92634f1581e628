/**
 * English text for the message shown when a typed number is ambiguous. Loaded with the fields that
 * use it.
 */
export const ambiguousNumberTexts = {
  'typed.unclear': '“{{typed}}” could mean {{one}} or {{other}}. Enter the value you intended.',
} as const;
