/** Reduces a program to what stays the same when its names, texts, comments and layout change. */
import { parser as javascript } from '@lezer/javascript';
import { parser as python } from '@lezer/python';
import type { ProgramLanguage } from '../lib/programs/programLanguage';

const PARSERS = { javascript: javascript.configure({ dialect: 'ts' }), python };

/** A formatter adds and removes this punctuation. */
const IGNORED_NODE = /Comment$|^(?:[;,()]|ParenthesizedExpression|Escape)$/;
const NODE_WITH_VALUE = /Op$|^(?:Number|Boolean(?:Literal)?)$/;

/** Returns the syntax tree as a text that is only good for comparing. */
export function getProgramStructure(source: string, language: ProgramLanguage): string {
  const text = source.replace(/\r\n?/g, '\n');
  const parts: string[] = [];
  PARSERS[language].parse(text).iterate({
    enter({ name, from, to, node }) {
      const isDocstring = name === 'ExpressionStatement' && node.firstChild?.name === 'String';
      if (isDocstring) return false;
      if (!IGNORED_NODE.test(name))
        parts.push(NODE_WITH_VALUE.test(name) ? text.slice(from, to) : name);
      return true;
    },
    leave({ name }) {
      if (!IGNORED_NODE.test(name)) parts.push('end');
    },
  });
  return parts.join(' ');
}
