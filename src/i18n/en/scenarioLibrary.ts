/**
 * English texts for the scenario library and the "About this scenario" dialog. Loaded with the
 * dialogs.
 */
export const scenarioLibraryTexts = {
  'library.search': 'Search the library',
  'library.hint': 'Search: split brain, Lamport, quorum…',
  'library.owner': 'Algorithm or workload',
  'library.anyOwner': 'All algorithms',
  'library.level': 'Level',
  'library.anyLevel': 'All levels',
  'library.level.first': 'beginner',
  'library.level.next': 'intermediate',
  'library.level.deep': 'advanced',
  'library.count_one': '{{count}} result',
  'library.count_other': '{{count}} results',
  'library.none': 'No results. Try a word such as crash, partition, pause, clock or lease.',

  'library.sections': 'Library sections',
  'library.section.lessons': 'Lessons',
  'library.section.scenarios': 'Scenarios',
  'library.section.textbook': 'Textbook',
  'library.section.drafts': 'Your lessons',
  'library.lessons': 'Lessons',
  'library.scenes': 'Ready-made scenes with questions',
  'library.practice': 'Exam-style questions with instant feedback, as many as you like.',
  'library.exercise': 'Enter a question from your textbook, with its own IDs.',
  'library.essentials': 'Essential scenarios',
  'library.textbook': 'Textbook exercises',
  'library.ownerSection': 'More scenarios: {{owner}}',

  'library.lesson': 'Lesson',
  'library.lessonSubtitle_one': 'Lesson, {{count}} scene',
  'library.lessonSubtitle_other': 'Lesson, {{count}} scenes',
  'library.lessonProgress': 'Continue: scene {{at}} of {{of}}',
  'library.lessonCompleted': 'Lesson completed',
  'library.scenarioSubtitle': '{{owner}}, {{level}}',
  'library.questionSubtitle': '{{owner}}: {{text}}',
  'library.taskSubtitle': '{{owner}} (task): {{text}}',

  // Search keywords for each scenario topic. They are never shown.
  'library.keywords.election': 'election',
  'library.keywords.crash': 'crash',
  'library.keywords.cut': 'network partition',
  'library.keywords.time': 'timing',
  'library.keywords.handOver': 'handover',
  'library.keywords.messages': 'unreliable network',
  'library.keywords.textbook': 'textbook exercise homework exam',
  'library.keywords.purpose': 'workload application',

  'library.addIntro':
    'Click + to add a scenario to your lesson. The scene starts just before the action and ends at the scenario’s highlight.',
  'library.add': 'Add “{{title}}” to the lesson',
  'library.added': '“{{title}}” was added to the lesson',
  'library.line': 'Scenario: {{title}}',

  'about.title': 'About this scenario',
  'about.watch': 'What to watch for',
  'about.keyEvent': 'Key event {{keyEvent}}',
  'about.notes': 'Notes',
  'about.silent': 'No description is available.',
} as const;
