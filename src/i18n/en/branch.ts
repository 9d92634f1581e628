/** The texts of the bar above a branch. */
export const branchTexts = {
  'branch.title': 'Off script',
  'branch.scene': '{{name}} · Scene {{number}}: {{title}}',
  'branch.back.lecture': 'Back to lecture',
  'branch.back.lesson': 'Back to lesson',
  'branch.back.exercise': 'Back to exercise',
  'branch.back.comparison': 'Back to comparison',
  'branch.back.counterexample': 'Back to counterexample',
  'branch.back.program': 'Back to code',
  'branch.back.run': 'Back to scenario',
  'branch.scriptEnded': 'The script’s later events will not happen.',
  'branch.noDetection': '{{name}} has no failure detection, so no node notices a fault.',
} as const;
