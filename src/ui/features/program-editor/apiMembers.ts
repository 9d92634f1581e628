/** Reads the members of the program API, with their comments, from the file that declares them. */
import declarations from '../../../programs/api.ts?raw';

export interface ApiMember {
  readonly name: string;
  /** The declaration, such as `cancelTimer(name: string): void`. */
  readonly signature: string;
  readonly doc: string;
  readonly isMethod: boolean;
}

function listMembers(type: string): readonly ApiMember[] {
  const body = new RegExp(`^export interface ${type}\\b.*\\n([^]*?)^}`, 'm').exec(declarations);
  const members = (body?.[1] ?? '').matchAll(/\/\*\* (.*) \*\/\s+(?:readonly )?((\w+)(.).*);/g);
  return [...members].map(([, doc = '', signature = '', name = '', next]) => ({
    name,
    signature,
    doc: doc.replaceAll('`', ''),
    isMethod: next === '(',
  }));
}

export const API = {
  Node: listMembers('Node'),
  State: listMembers('State'),
  Program: listMembers('Program'),
} as const;
