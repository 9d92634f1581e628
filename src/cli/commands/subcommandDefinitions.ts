/** Every subcommand with its arguments, options, help text and examples. */
import { SEARCH_FAULTS } from '../../fuzz/search/searchFaults';
import { DEFAULT_SEARCH_RUNS } from '../../fuzz/search/searchLimits';
import { MAX_COMPARED_CLUSTERS } from '../../scenario/limits';
import type { CliArgs } from '../options/optionParsing';
import { ASSIGNMENT_IDS } from '../../assignments/builtInDocuments';
import { MAX_QUIZ_VARIANTS, MAX_WORKSHEETS } from '../../export/exam/examLimits';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';

/** An argument or option in commander's syntax, and its help text. */
export type CliParameterSpec = readonly [syntax: string, help: string];

export interface Subcommand {
  readonly name: string;
  /** The heading under which the main help lists this subcommand. */
  readonly group: string;
  readonly summary: string;
  readonly description: string;
  readonly arguments: readonly CliParameterSpec[];
  readonly options: readonly CliParameterSpec[];
  /** Example command lines for the help text, without the program name. */
  readonly examples: readonly string[];
  /** Imports the implementation, so that the help and the other subcommands start without it. */
  readonly load: () => Promise<(args: CliArgs, io: CliIo) => Promise<ExitCode>>;
}

const SCENARIO: CliParameterSpec = [
  '<scenario>',
  'a scenario file, a program (.js, .mjs, .ts or .py), a library ID, a share link in quotes, or - for stdin',
];
const LESSON: CliParameterSpec = [
  '<lesson>',
  'a lesson file, a library ID, a share link in quotes, or - for stdin',
];

const REPLACE: CliParameterSpec = [
  '--replace',
  'with --gradebook: also overwrite what was entered in the LMS',
];
const ID_COLUMN: CliParameterSpec = [
  '--id-column <name>',
  "the header or number of the roster's ID column (default: detected)",
];
export const REPORT_FORMAT_OPTION: CliParameterSpec = [
  '--format <format>',
  'json, or text for a readable summary (default: json)',
];
const NODES: CliParameterSpec = [
  '--nodes <n>',
  'for a program: the number of nodes, or their IDs, such as 3,17,5 (default: 5)',
];
const TOPOLOGY: CliParameterSpec = [
  '--topology <graph>',
  'use this topology: line, ring, star, tree, grid, random, mesh, or edges such as 1-2,2-3',
];
const SEED: CliParameterSpec = ['--seed <seed>', "use this seed instead of the scenario's seed"];
const UNTIL: CliParameterSpec = [
  '--until <ms>',
  "stop at this simulated time (default: the scenario's untilMs, or 10000)",
];
const RUNS: CliParameterSpec = ['--runs <n>', 'number of runs, each with its own seed (required)'];
const FIRST_SEED: CliParameterSpec = [
  '--first-seed <k>',
  'use the seeds k, k+1, and so on (default: 1)',
];
const JOBS: CliParameterSpec = [
  '--jobs <n>',
  'number of worker threads (default: one per CPU core, if memory allows)',
];
const ELECTION: CliParameterSpec = [
  '--election <which>',
  'the election to measure in each run: fault (the first one after the first fault), first, last, all, or a number (default: fault, or last if there are no faults)',
];
const VARY: CliParameterSpec = [
  '--vary',
  'delay the faults by a random offset for each seed, so that they occur at different points in the heartbeat or ping interval',
];
const OUT: CliParameterSpec = ['--out <file>', 'write to this file instead of stdout'];

const SINGLE_RUNS = 'Single runs:';
const EXPERIMENTS = 'Experiments:';
const TEACHING = 'Teaching:';
const REFERENCE = 'Reference:';

export const SUBCOMMANDS: readonly Subcommand[] = [
  {
    name: 'run',
    group: SINGLE_RUNS,
    summary: 'run a scenario once and report the result',
    description:
      'Run a scenario once and report its leaders, elections, message counts and property checks.',
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      SEED,
      UNTIL,
      ['--trace <file>', 'write every event to this file as newline-delimited JSON'],
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'run raft/split-vote --format text',
      'run examples/leader-crash.json --seed 7 --until 5000',
      'run examples/bully.json --trace trace.ndjson',
      'run examples/programs/template.js --nodes 5 --format text',
    ],
    load: async () => (await import('./runSubcommand')).runScenarioCommand,
  },
  {
    name: 'events',
    group: SINGLE_RUNS,
    summary: 'export a run as a narrated log, a sequence diagram or a trace',
    description:
      'Export the events of a run. By default, the text and steps formats cover the entire run, and the other formats cover one election.',
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      [
        '--format <format>',
        'text (narrated log), steps (one line per step), mermaid (sequence diagram), shiviz (log with vector clocks) or ndjson (default: inferred from --out, or mermaid)',
      ],
      OUT,
      ['--from <ms>', 'start at this simulated time'],
      ['--to <ms>', 'end at this simulated time'],
      ['--at <ms>', 'export the election at this simulated time'],
      ['--all', 'include routine traffic, such as heartbeats, in text, steps and mermaid output'],
      SEED,
      UNTIL,
    ],
    examples: [
      'events raft/split-vote --format text',
      'events bully/leader-crashes --format steps',
      'events examples/leader-crash.json --out election.mmd',
      'events examples/bully.json --format ndjson --from 0 --to 500',
    ],
    load: async () => (await import('./exportSubcommands')).runEventLogExportCommand,
  },
  {
    name: 'picture',
    group: SINGLE_RUNS,
    summary: 'export the cluster view, leader bar, timeline or steps as SVG',
    description:
      'Export the cluster view, the leader bar, the timeline, the steps or a storyboard as a standalone SVG image.',
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      OUT,
      [
        '--what <view>',
        'stage (cluster view), strip (leader bar), timeline, steps or storyboard (default: stage)',
      ],
      [
        '--at <ms>',
        "the simulated time to show (default: the position saved in the share link, the scenario's highlight, or the end of the run)",
      ],
      ['--step <n>', "show the step on line n of 'events --format steps', counted from 1"],
      ['--from <ms>', 'start the timeline, the steps or the storyboards at this simulated time'],
      ['--to <ms>', 'end the timeline, the steps or the storyboards at this simulated time'],
      ['--all', 'make each event a step, including routine traffic such as heartbeats'],
      ['--theme <theme>', 'paper (light) or night (dark) (default: paper)'],
      ['--wide', 'use a 16:9 layout with larger text, for slides'],
      ['--transparent', 'use a transparent background'],
      ['--bare', 'draw only the initial state, without legend or caption, for setting a question'],
      SEED,
      UNTIL,
    ],
    examples: [
      'picture raft/split-vote --wide --out split-vote.svg',
      'picture bully/leader-crashes --step 3 --out step-3.svg',
      'picture examples/leader-crash.json --what timeline --out timeline.svg',
      'picture raft/leader-crashes --what steps --out steps.svg',
      'picture bully/leader-crashes --what storyboard --out failover.svg',
    ],
    load: async () => (await import('./exportSubcommands')).runSvgExportCommand,
  },
  {
    name: 'solution',
    group: SINGLE_RUNS,
    summary: 'export the worked solution of an exercise as HTML',
    description:
      'Export the worked solution of a scenario with textbook timing as one printable HTML file: the question, a picture of each round, and the totals.',
    arguments: [SCENARIO],
    options: [OUT],
    examples: ['solution bully/tanenbaum --out solution.html'],
    load: async () => (await import('./exportSubcommands')).runSolutionCommand,
  },
  {
    name: 'link',
    group: SINGLE_RUNS,
    summary: 'create a share link for a scenario',
    description:
      'Create a share link that replays a scenario in the browser. For the short link of built-in material, give lesson:ID, practice:ID, scenario:ID, assignment:ID or lecture:ID instead of a scenario.',
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      ['--base <url>', 'the URL where Conclave is hosted (default: print only the fragment)'],
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'link examples/leader-crash.json',
      'link raft/split-vote --base https://example.org/conclave/ --format text',
      'link lesson:bully --format text',
    ],
    load: async () => (await import('./shareLinkSubcommands')).runCreateLinkCommand,
  },
  {
    name: 'open',
    group: SINGLE_RUNS,
    summary: 'print the scenario for a share link or library ID',
    description:
      'Print the scenario for a share link or library ID as a file that you can edit. If the link points to an event, also verify that the run is reproduced up to that event.',
    arguments: [SCENARIO],
    options: [NODES, TOPOLOGY, REPORT_FORMAT_OPTION],
    examples: ['open raft/split-vote > split-vote.json', 'open raft/split-vote --format text'],
    load: async () => (await import('./shareLinkSubcommands')).runDecodeLinkCommand,
  },
  {
    name: 'lab',
    group: EXPERIMENTS,
    summary: 'run a scenario with many seeds and report percentiles',
    description:
      'Run a scenario with many seeds and report percentiles for outages, message counts and other metrics.',
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      RUNS,
      FIRST_SEED,
      ELECTION,
      VARY,
      UNTIL,
      ['--claims', 'also check the safety and liveness properties in every run (slower)'],
      ['--csv <file>', 'also write the results of the individual runs to this CSV file'],
      ['--shard <i/n>', 'split the seeds into n ranges and run only range i (see merge)'],
      JOBS,
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'lab examples/leader-crash.json --runs 100 --format text',
      'lab examples/bully.json --runs 100 --vary --csv runs.csv',
    ],
    load: async () => (await import('./batchStatisticsSubcommand')).runBatchStatisticsCommand,
  },
  {
    name: 'compare',
    group: EXPERIMENTS,
    summary: 'compare clusters under the same faults',
    description:
      'Run several clusters with many seeds and compare their metrics. The faults defined in the first scenario are applied to every cluster.',
    arguments: [
      [
        '<scenarios...>',
        `2 to ${MAX_COMPARED_CLUSTERS} scenario files, library IDs or share links`,
      ],
    ],
    options: [
      NODES,
      TOPOLOGY,
      [
        '--detection <ms>',
        'give every cluster this failure detection time, in place of its own timeouts',
      ],
      RUNS,
      FIRST_SEED,
      VARY,
      JOBS,
      REPORT_FORMAT_OPTION,
    ],
    examples: ['compare examples/leader-crash.json examples/bully.json --runs 50 --format text'],
    load: async () => (await import('./compareSubcommand')).runCompareCommand,
  },
  {
    name: 'sweep',
    group: EXPERIMENTS,
    summary: 'measure the effect of changing one parameter',
    description: 'Run a scenario with many seeds for each value of one parameter.',
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      [
        '--over <name=a,b,c>',
        'the parameter and its values: nodes, loss, an algorithm parameter, or workload.NAME (required)',
      ],
      RUNS,
      FIRST_SEED,
      ELECTION,
      VARY,
      UNTIL,
      JOBS,
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'sweep examples/leader-crash.json --over nodes=3,5,7 --runs 50 --format text',
      'sweep examples/leader-crash.json --over loss=0,0.1,0.2 --runs 50',
    ],
    load: async () => (await import('./sweepSubcommand')).runParameterSweepCommand,
  },
  {
    name: 'merge',
    group: EXPERIMENTS,
    summary: 'combine the reports of a sharded experiment',
    description:
      "Combine the reports from 'lab --shard' into one. The result is identical to the report of an unsharded experiment.",
    arguments: [['<reports...>', 'the JSON report of each shard, in any order']],
    options: [REPORT_FORMAT_OPTION],
    examples: [
      'lab raft/split-vote --runs 100 --shard 1/2 > shard-1.json',
      'lab raft/split-vote --runs 100 --shard 2/2 > shard-2.json',
      'merge shard-1.json shard-2.json --format text',
    ],
    load: async () => (await import('./mergeReportsSubcommand')).runMergeReportsCommand,
  },
  {
    name: 'fuzz',
    group: EXPERIMENTS,
    summary: 'find a counterexample for a scenario and shrink it',
    description:
      "Search for a run that violates a property, using the scenario's algorithm and settings, and shrink that run to a few commands. The scenario's own faults are not used.",
    arguments: [SCENARIO],
    options: [
      NODES,
      TOPOLOGY,
      [
        '--property <id>',
        "the property to break, or any (default: the property that the scenario's bug breaks, or any)",
      ],
      [
        '--faults <list>',
        `the allowed faults, separated by commas: ${SEARCH_FAULTS.join(', ')}, or none (default: all)`,
      ],
      ['--runs <n>', `give up after this many runs (default: ${DEFAULT_SEARCH_RUNS})`],
      ['--seed <seed>', "the seed of the search (default: the scenario's seed)"],
      JOBS,
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'fuzz examples/bully.json --faults partition --runs 50 --format text',
      'fuzz examples/leader-crash.json --property R1 --faults crash,restart --runs 50',
    ],
    load: async () => (await import('./fuzzSubcommand')).runFuzzCommand,
  },
  {
    name: 'check',
    group: EXPERIMENTS,
    summary: 'fuzz the algorithms with random clusters and faults',
    description:
      'Fuzz the algorithms with random clusters and faults. Each run checks the safety properties after every event, then verifies that the cluster elects a leader once the faults stop.',
    arguments: [],
    options: [
      ['--runs <n>', 'number of runs per algorithm (default: 200)'],
      ['--algorithm <id>', 'fuzz only this algorithm (default: all)'],
      ['--workload <kind>', 'run this workload on top of each algorithm'],
      FIRST_SEED,
      JOBS,
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'check --algorithm raft --runs 20 --format text',
      'check --algorithm bully --first-seed 17 --runs 1',
    ],
    load: async () => (await import('./fuzzCheckSubcommand')).runFuzzCheckCommand,
  },
  {
    name: 'lesson',
    group: TEACHING,
    summary: 'validate a lesson and show the correct answers',
    description:
      'Play every scene of a lesson. Verify that each scene starts and ends, that each question has exactly one correct answer, and that no task is solved by doing nothing.',
    arguments: [LESSON],
    options: [
      ['--solutions <file>', 'also verify that the solutions in this JSON file solve the tasks'],
      ['--student <id>', "check this student's variant of the lesson"],
      ['--record <file>', 'also save the lesson with its variants recorded, ready to hand out'],
      [
        '--correct <file>',
        'correct the ranges that version 0.6 ended too early, and save the lesson',
      ],
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'lesson examples/lesson.json',
      'lesson course/1-start-here --format text',
      'lesson examples/homework.json --student 12345',
    ],
    load: async () => (await import('./checkLessonSubcommand')).runLessonSubcommand,
  },
  {
    name: 'grade',
    group: TEACHING,
    summary: "grade students' homework, or their answers to a lesson's tasks",
    description:
      "Find students' answer links in a file and grade each answer by replaying its run. For a homework, recreate each student's variant, give points for each question, and flag copies.",
    arguments: [
      LESSON,
      [
        '<answers...>',
        'a CSV, HTML, email or text file, or - for stdin. For a homework: any number of files, folders and ZIP archives',
      ],
    ],
    options: [
      ['--csv', 'print CSV instead of JSON'],
      ['--out <file>', 'write the grades to this CSV file'],
      ['--base <url>', 'the URL where Conclave is hosted, which makes the answer links clickable'],
      ['--roster <file>', 'for a homework: the students, as CSV, a workbook or a list of IDs'],
      ID_COLUMN,
      ['--gradebook <lms>', 'for a homework: write the CSV for moodle-worksheet, moodle or canvas'],
      REPLACE,
      ['--tell-answers', "with --gradebook: add the correct answers to Moodle's comments"],
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'grade examples/lesson.json examples/answers.csv --format text',
      'grade examples/lesson.json examples/answers.csv --out grades.csv',
    ],
    load: async () => (await import('./gradeSubcommand')).runGradeAnswersCommand,
  },
  {
    name: 'worksheet',
    group: TEACHING,
    summary: 'export one printable exam sheet per student, and an answer key',
    description:
      "Export one sheet per student with that student's variant of a lesson, and an answer key, as one HTML file that prints on A4 or Letter paper.",
    arguments: [LESSON],
    options: [
      ['--count <n>', `the number of sheets, from 1 to ${MAX_WORKSHEETS}`],
      ['--roster <file>', "instead of --count: CSV, a workbook or a list with the students' IDs"],
      ID_COLUMN,
      ['--only <part>', 'sheets or key (default: both)'],
      ['--double-sided', 'give every sheet an even number of pages'],
      OUT,
    ],
    examples: ['worksheet examples/homework.json --count 30 --out exam.html'],
    load: async () => (await import('./examSubcommands')).runWorksheetCommand,
  },
  {
    name: 'quiz',
    group: TEACHING,
    summary: 'export a question bank for Moodle or Canvas',
    description:
      "Export variants of a lesson's questions, with their figures and answers, as Moodle XML or as a QTI 1.2 package for Canvas.",
    arguments: [LESSON],
    options: [
      [
        '--count <n>',
        `the number of variants per question, from 1 to ${MAX_QUIZ_VARIANTS} (required)`,
      ],
      ['--format <format>', 'moodle (XML) or qti (ZIP) (default: inferred from --out)'],
      OUT,
    ],
    examples: [
      'quiz examples/homework.json --count 20 --format moodle --out quiz.xml',
      'quiz examples/homework.json --count 20 --format qti --out quiz.zip',
    ],
    load: async () => (await import('./examSubcommands')).runQuizCommand,
  },
  {
    name: 'scorm',
    group: TEACHING,
    summary: 'export an activity as a SCORM package for an LMS',
    description:
      "Export a lesson, homework, practice topic or assignment as a SCORM 1.2 package. The student's browser computes the score, so it suits low-stakes work only.",
    arguments: [
      ['<source>', 'a lesson or assignment file, lesson:ID, practice:ID or assignment:ID'],
    ],
    options: [
      ['--out <file>', 'the ZIP file to write (required)'],
      ['--resubmit', 'let students submit again after they have seen their score'],
    ],
    examples: [
      'scorm examples/homework.json --out homework.zip',
      'scorm assignment:bully --resubmit --out lab.zip',
    ],
    load: async () => (await import('./scormSubcommand')).runScormCommand,
  },
  {
    name: 'assignment',
    group: TEACHING,
    summary: "show a programming assignment's description or starter file",
    description:
      'Print an assignment as a file that you can edit. The text format shows its description and tests. Without an argument, list the built-in assignments.',
    arguments: [['[assignment]', `${ASSIGNMENT_IDS.join(', ')}, or an assignment file`]],
    options: [
      ['--starter', 'print only the starter file'],
      ['--language <name>', 'javascript or python, for the starter file and the description'],
      ['--stub', 'print only conclave.pyi, which gives an editor completion for Python programs'],
      ['--gradescope', 'build an autograder to upload to Gradescope'],
      ['--out <file>', 'with --gradescope: the ZIP file to write'],
      ['--base <url>', 'with --gradescope: the URL where Conclave is hosted, for the replay links'],
      REPORT_FORMAT_OPTION,
    ],
    examples: [
      'assignment bully --format text',
      'assignment bully --starter > bully.js',
      'assignment bully --starter --language python > bully.py',
    ],
    load: async () => (await import('./assignmentSubcommand')).runAssignmentCommand,
  },
  {
    name: 'test',
    group: TEACHING,
    summary: 'test a program against an assignment, or grade a folder of them',
    description:
      "Run an assignment's tests on a program, and exit with 0 only if all pass. Given a folder or ZIP file with one file or subfolder per student, print one CSV row for each.",
    arguments: [['<program>', 'a program, a folder or ZIP file of submissions, or - for stdin']],
    options: [
      ['--assignment <id>', `${ASSIGNMENT_IDS.join(', ')}, or an assignment file (required)`],
      ['--base <url>', 'the URL where Conclave is hosted, which makes the links clickable'],
      ['--out <file>', 'for a folder: write the grades to this CSV file'],
      ['--roster <file>', 'for a folder: the students, as CSV, a workbook or a list of IDs'],
      ID_COLUMN,
      ['--gradebook <lms>', 'for a folder: write the CSV for moodle-worksheet, moodle or canvas'],
      REPLACE,
      ['--file <name>', 'for a folder: the file to test if a subfolder has several programs'],
      ['--shard <i/n>', 'for a folder: split the submissions into n ranges and grade only range i'],
      JOBS,
      ['--format <format>', "json, text, or gradescope for one student's results.json"],
      ['--time-limit <seconds>', 'with --format gradescope: stop then, with a provisional score'],
    ],
    examples: ['test ring.js --assignment ring --format text'],
    load: async () => (await import('./testSubcommand')).runTestCommand,
  },
  {
    name: 'list',
    group: REFERENCE,
    summary: 'list the IDs of the built-in scenarios and lessons',
    description:
      'List the built-in scenarios and lessons. You can use their library IDs in place of file names. If a file with the same name exists, the file takes precedence.',
    arguments: [['[group]', "an algorithm, a workload, or 'course' (default: all)"]],
    options: [REPORT_FORMAT_OPTION],
    examples: ['list --format text', 'list raft'],
    load: async () => (await import('./listBuiltInsSubcommand')).runListBuiltInsCommand,
  },
  {
    name: 'algorithms',
    group: REFERENCE,
    summary: 'list the algorithms',
    description: 'List the algorithms, each with its ID and a short description.',
    arguments: [],
    options: [REPORT_FORMAT_OPTION],
    examples: ['algorithms --format text'],
    load: async () => (await import('./describeAlgorithmSubcommands')).runListAlgorithmsCommand,
  },
  {
    name: 'describe',
    group: REFERENCE,
    summary: 'show the details of an algorithm or workload',
    description: 'Show the parameters, messages, rules and properties of an algorithm or workload.',
    arguments: [['<id>', 'an algorithm or a workload, such as raft or payments']],
    options: [REPORT_FORMAT_OPTION],
    examples: ['describe raft --format text', 'describe payments'],
    load: async () => (await import('./describeAlgorithmSubcommands')).runDescribeCommand,
  },
];
