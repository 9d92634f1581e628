/** Reads the members of the program API, with their comments, from the files that declare them. */
import declarations from '../../../../programs/api.ts?raw';
import { PYTHON_STUB } from '../../../../programs/examples';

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

const STUB_MEMBERS = [
  ...PYTHON_STUB.text.matchAll(
    /^( *)(@property\s+)?(def )?(\w+)(\(.*\) -> .*(?=:$)|: .*):?\s+"""(.*)"""/gm,
  ),
].map(([, indent, property, def, name = '', rest = '', doc = '']) => {
  const isMethod = def !== undefined && property === undefined;
  const signature = isMethod
    ? rest.replaceAll(/(?<=\()self(, )?|, \/| \| Enum| -> (None|Callable.*)/g, '')
    : rest.replace('(self) ->', ':').replace(/ClassVar\[(.*)\]/, '$1');
  const group =
    indent === '' || name === 'on_start' || rest.includes('ClassVar')
      ? 'Class'
      : def
        ? 'Self'
        : 'Variables';
  return { group, name, signature: name + signature, doc, isMethod };
});

const listStubMembers = (group: string): readonly ApiMember[] =>
  STUB_MEMBERS.filter((member) => member.group === group);

export const PYTHON_API = {
  Self: listStubMembers('Self'),
  Variables: listStubMembers('Variables'),
  Class: listStubMembers('Class'),
} as const;
