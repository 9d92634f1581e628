/** English: what is asked where a typed figure can mean two things; loaded with the fields that ask. */
export const typedTexts = {
  'typed.unclear': '“{{typed}}” could mean {{one}} or {{other}}. Enter the value you intended.',
} as const;
