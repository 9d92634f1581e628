/** Shows the parts of a message between backticks as code. Other Markdown stays text, because messages quote users' values. */
import type { ReactNode } from 'react';

export function TextWithCode({ text }: { readonly text: string }): ReactNode {
  return text
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));
}
