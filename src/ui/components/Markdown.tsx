/**
 * Renders headings, paragraphs, flat lists, code, bold and italic text as React elements, so HTML in the source stays
 * text. Only `https:` links become links, because relative ones point into the repository.
 */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import './markdown.css';

const INLINE = /(`[^`]+`|\*\*.+?\*\*|\*\w[^*`]*\*|\[[^[\]]+\]\([^()\s]+\))/;
const LIST_MARKER = /^\s*(?:[-*]|\d+\.) /gm;
/** Fenced code, a heading, a list with its indented lines, or a paragraph. */
const BLOCK =
  /^```.*\n([^]*?)\n?(?:^```|(?![^]))|^(#+) (.*)|^((?:[-*]|\d+\.) .*(?:\n(?:[-*]|\d+\.| ) .*)*)|^.+(?:\n(?!```|#+ |[-*] |1\. ).+)*/gm;

function renderSpan(span: string): ReactNode {
  if (span.startsWith('`')) return <code>{span.slice(1, -1)}</code>;
  if (span.startsWith('**')) return <b>{renderInline(span.slice(2, -2))}</b>;
  if (span.startsWith('*')) return <i>{span.slice(1, -1)}</i>;
  const [label = '', url = ''] = span.slice(1, -1).split('](');
  if (!url.startsWith('https://')) return renderInline(label);
  return (
    <a href={url} target="_blank" rel="noreferrer">
      {renderInline(label)}
    </a>
  );
}

function renderInline(text: string): ReactNode {
  return text
    .split(INLINE)
    .map((part, index) => (
      <Fragment key={index}>{index % 2 === 0 ? part : renderSpan(part)}</Fragment>
    ));
}

function renderBlock([text, code, hashes, heading = '', list]: RegExpExecArray): ReactNode {
  if (code !== undefined) return <pre>{code}</pre>;
  if (hashes !== undefined) {
    // The surrounding panel has the level 2 heading.
    const Heading = hashes.length <= 2 ? 'h3' : 'h4';
    return <Heading>{renderInline(heading)}</Heading>;
  }
  if (list === undefined) return <p>{renderInline(text)}</p>;
  const List = /^\d/.test(list) ? 'ol' : 'ul';
  const items = list.split(LIST_MARKER).slice(1);
  return (
    <List>
      {items.map((item, index) => (
        <li key={index}>{renderInline(item.trim())}</li>
      ))}
    </List>
  );
}

export function Markdown({ text }: { readonly text: string }): ReactNode {
  return (
    <div className="markdown">
      {[...text.replaceAll('\r\n', '\n').matchAll(BLOCK)].map((block) => (
        <Fragment key={block.index}>{renderBlock(block)}</Fragment>
      ))}
    </div>
  );
}
