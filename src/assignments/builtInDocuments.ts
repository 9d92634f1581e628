/** The built-in assignments, easiest first. They are ordinary assignment files. */
import bully from './builtIn/bully.json';
import echoElection from './builtIn/echo-election.json';
import raftElection from './builtIn/raft-election.json';
import ring from './builtIn/ring.json';

const DOCUMENTS = new Map<string, object>([
  ['ring', ring],
  ['echo-election', echoElection],
  ['bully', bully],
  ['raft-election', raftElection],
]);

export const ASSIGNMENT_IDS: readonly string[] = [...DOCUMENTS.keys()];

/** Returns the assignment as its file has it, or undefined for an unknown ID. */
export const findAssignmentDocument = (id: string): object | undefined => DOCUMENTS.get(id);
