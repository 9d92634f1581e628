/** The example programs and the template, as source text. */
import bully from '../../examples/programs/bully.js?raw';
import pythonBully from '../../examples/programs/bully.py?raw';
import changRoberts from '../../examples/programs/chang-roberts.js?raw';
import pythonChangRoberts from '../../examples/programs/chang_roberts.py?raw';
import pythonStub from '../../examples/programs/conclave.pyi?raw';
import echoElection from '../../examples/programs/echo-election.js?raw';
import pythonEchoElection from '../../examples/programs/echo_election.py?raw';
import raftElection from '../../examples/programs/raft-election.js?raw';
import raftWithBug from '../../examples/programs/raft-with-bug.js?raw';
import pythonRaftElection from '../../examples/programs/raft_election.py?raw';
import pythonRaftWithBug from '../../examples/programs/raft_with_bug.py?raw';
import template from '../../examples/programs/template.js?raw';
import pythonTemplate from '../../examples/programs/template.py?raw';

export const PROGRAM_EXAMPLES = {
  template,
  'chang-roberts': changRoberts,
  'echo-election': echoElection,
  bully,
  'raft-election': raftElection,
  'raft-with-bug': raftWithBug,
} as const;

export type ExampleId = keyof typeof PROGRAM_EXAMPLES;

export const PYTHON_EXAMPLES: Readonly<Record<ExampleId, string>> = {
  template: pythonTemplate,
  'chang-roberts': pythonChangRoberts,
  'echo-election': pythonEchoElection,
  bully: pythonBully,
  'raft-election': pythonRaftElection,
  'raft-with-bug': pythonRaftWithBug,
};

export const EXAMPLES_BY_LANGUAGE = {
  javascript: PROGRAM_EXAMPLES,
  python: PYTHON_EXAMPLES,
} as const;

/** The type stub for a student's own editor. The page's editor reads its help from it too. */
export const PYTHON_STUB = { name: 'conclave.pyi', text: pythonStub } as const;
