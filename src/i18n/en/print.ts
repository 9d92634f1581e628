/** English texts for the print layout. */
export const printTexts = {
  'print.run_one': '{{algorithm}}, {{count}} node, seed {{seed}}, event {{event}}:',
  'print.run_other': '{{algorithm}}, {{count}} nodes, seed {{seed}}, event {{event}}:',
} as const;
