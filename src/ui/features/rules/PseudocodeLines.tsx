/**
 * Renders pseudocode with its indentation, hanging indents for long lines, and the leading keyword
 * in bold.
 */
import type { CSSProperties, ReactNode } from 'react';
import './rules.css';

const LEADING_KEYWORD = /^(if|else|or|on|when|every|instead|while|for)\b/;

export function PseudocodeLines({ lines }: { readonly lines: readonly string[] }): ReactNode {
  return (
    <div translate="no">
      {lines.map((line) => {
        const text = line.trimStart();
        const level = (line.length - text.length) / 2;
        const keyword = LEADING_KEYWORD.exec(text)?.[0] ?? '';
        return (
          <p key={line} className="rule__line" style={{ '--level': level } as CSSProperties}>
            {keyword !== '' && <b>{keyword}</b>}
            {text.slice(keyword.length)}
          </p>
        );
      })}
    </div>
  );
}
