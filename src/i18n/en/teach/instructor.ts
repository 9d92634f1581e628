/** English texts for the buttons that print, export and grade a homework. */
export const instructorTexts = {
  'instructor.print': 'Print sheets and answer key',
  'instructor.printShort': 'Print',
  'instructor.export': 'Export to Moodle or Canvas',
  'instructor.exportShort': 'Export',
  'instructor.grade': 'Grade submissions',
  'instructor.gradeShort': 'Grade',
  'instructor.earlyEnds': 'The answer key is wrong for {{titles}}. Choose Grade to correct it.',
  'instructor.own': 'This is your homework. Students do not see these buttons.',
  'instructor.title': 'For instructors',
  'instructor.needsFile':
    'To print or grade your homework, choose the author’s file, or find the homework on Teach.',
  'instructor.chooseFile': 'Choose homework file',
  'instructor.otherFile': '{{name}} is not the file of this homework.',
} as const;
