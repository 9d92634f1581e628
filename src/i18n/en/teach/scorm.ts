/** English texts for exporting a SCORM package, and for working in one. */
export const scormTexts = {
  'scorm.intro':
    'Students work inside Moodle or Canvas, which knows who they are, saves their work and gets their score as a percentage.',
  'scorm.scoring.homework':
    'The score is the share of the points. Each student gets the variant of their username.',
  'scorm.scoring.lesson':
    'Questions earn their points if the first answer is correct, and tasks if they are solved.',
  'scorm.scoring.practice':
    'The score is the share of correct first answers, over at least one exercise.',
  'scorm.scoring.assignment':
    'The score is the share of the tests’ points. You see the score, but not the program.',
  'scorm.resubmit': 'Students may submit again after they have seen their score',
  'scorm.python': 'Students may use Python as well as JavaScript',
  'scorm.noSize': 'The size of the package is unknown: {{why}}.',
  'scorm.upload': 'In Moodle, add a “SCORM package” activity and upload the file.',
  'scorm.oneAttempt':
    'Set “Number of attempts” to 1, or Moodle lets students start again. Set “Display attempt status” to No.',
  'scorm.download': 'Download package',
  'scorm.needsActivity': 'Choose what to export first.',
  'scorm.building': 'Building the package…',
  'scorm.saved': 'Downloaded {{name}}.',
  'scorm.failed':
    'The package could not be built: {{why}}. Check your connection, or use the command “conclave scorm”.',
  'scorm.singleFile':
    'The single-file version cannot build a package. Use the hosted site, or the command “conclave scorm”.',

  'scorm.noLms':
    'This SCORM package has no connection to a course site. Open the activity again from your course. Lecturers: upload the whole ZIP file as a SCORM package.',
  'scorm.noStudent':
    'The course site did not say who you are. Log in, and open the activity again.',
  'scorm.unreadable':
    'Your saved work is damaged or belongs to another activity. New work replaces it, so ask your lecturer first if you need it.',
  'scorm.notIncluded': 'That feature is not part of this activity.',
  'scorm.saving': 'Saving…',
  'scorm.workSaved': 'Saved',
  'scorm.final': 'Changes no longer count.',
  'scorm.preview': 'Preview',
  'scorm.score': 'Submitted: {{score}}%',
  'scorm.sent': 'Sent: {{score}}%',
  'scorm.noCredit':
    'The course site opened this activity without credit, so what you submit now may not count.',
  'scorm.fullScreen': 'Full screen',
  'scorm.exitFullScreen': 'Exit full screen',
  'scorm.noFullScreen': 'The browser did not allow full screen.',
  'scorm.submit': 'Submit',
  'scorm.result': 'Result',
  'scorm.unsaved.refused':
    'The course site did not save your latest work. If trying again does not help, download it, log in and reopen the activity in this browser.',
  'scorm.unsaved.tooLarge':
    'Your work is too large for the course site to save. You can still submit. Download it before you leave, or delete drafts that you do not need.',
  'scorm.downloadWork': 'Download my work',
  'scorm.retry': 'Try again',

  'submit.scoring': 'Checking your work…',
  'submit.answered': 'Questions and tasks answered: {{done}} of {{all}}.',
  'submit.reached': 'You have reached scene {{done}} of {{all}}.',
  'submit.lesson':
    'Points for first answers and solved tasks: {{total}} of {{max}}. Questions and tasks still open: {{open}}.',
  'submit.kept': 'The lesson was updated, so you keep your earlier score of {{score}}%.',
  'submit.practice':
    'Correct on the first try: {{right}} of {{all}}. Until you have answered {{least}}, unanswered questions count as incorrect.',
  'submit.program':
    '{{name}} passes {{passed}} of {{all}} tests. Points: {{total}} of {{max}}. {{note}}',
  'submit.once': 'You can submit only once.',
  'submit.again': 'You can submit again later.',
  'submit.final': 'You can still look at your work, but changes no longer count.',
  'submit.replaces': 'This replaces your score of {{score}}%, even if it is lower.',
  'submit.preview': 'This is a preview. To submit, enter the activity from your course.',
  'submit.confirm': 'Submit now',
  'submit.done': 'Submitted. Your score is {{score}}%.',
  'submit.sent': 'Your score of {{score}}% was sent, but it may not count.',
  'submit.checkGrade':
    'Download your work, and check your grade in the course. If the score is not there, ask your lecturer.',
  'submit.refused':
    'The course site did not confirm your score. If trying again does not help, download your work, log in, reopen the activity in this browser and submit again.',
  'submit.submittedWithoutCopy':
    'The course site has your score, but kept no copy of these answers for your lecturer. Download them for your records.',
} as const;
