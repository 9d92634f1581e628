/** Texts around the steps that explain a program's failure. */
export const programStepsTexts = {
  'violation.code': 'Code of the main steps',
} as const;
