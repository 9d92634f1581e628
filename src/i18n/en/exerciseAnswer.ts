/** Texts of the Overview's sections on the answer to an exercise and the message count formulas. */
export const exerciseAnswerTexts = {
  'exerciseAnswer.region': 'Answer',
  'exerciseAnswer.question': 'Exercise',
  'exerciseAnswer.hint': 'Step through the election one round at a time, or skip to the answer.',
  'exerciseAnswer.winner': 'Winner: {{node}}',
  'exerciseAnswer.noWinner': 'No winner',
  'exerciseAnswer.incomplete': 'The run stopped early, so the counts are incomplete.',
  'exerciseAnswer.votes': '{{voters}} voted for {{candidate}}.',
  'exerciseAnswer.noVotes': 'No other node voted for {{candidate}}.',
  'exerciseAnswer.show': 'Show the answer',
  'exerciseAnswer.restart': 'Back to the start',
  'exerciseAnswer.edit': 'Edit',
  'exerciseAnswer.messages': 'Election messages',
  'exerciseAnswer.messagesSoFar': 'Election messages so far',
  'exerciseAnswer.time': 'Time in message delays',
  'exerciseAnswer.timeNote':
    'Time runs from the first election message until the last one arrives.',
  'exerciseAnswer.electedAt':
    'The leader bar shows {{node}} as elected at {{time}}, when enough nodes know the result.',
  'exerciseAnswer.timeSoFar': 'Message delays so far',
  'exerciseAnswer.toCrashed': '{{count}} to a crashed node',
  'exerciseAnswer.uncounted': 'Not counted: {{list}}',
  'exerciseAnswer.conventions': 'Conventions (books differ)',
  'exerciseAnswer.predict': 'Show who would vote for a server',
  'exerciseAnswer.initialLogs': 'With the logs at the start of the exercise:',

  'formulas.title': 'Formulas for n = {{n}}',
  'formulas.best': 'Best case',
  'formulas.worst': 'Worst case',
  'formulas.upperBound': 'Upper bound',
  'formulas.condition': '{{counts}} if {{when}}',
  'formulas.realistic':
    'The formulas assume textbook timing. Varying delays, faults and retries can change the counts.',
} as const;
