/** Texts around the steps that explain a program's failure. */
export const programStepsTexts = {
  'violation.tag.decisive': 'Decisive step',
  'violation.cause': 'Cause',
  'violation.finalStates': 'State of the nodes at the end',
  'violation.code': 'Code that ran',
};
