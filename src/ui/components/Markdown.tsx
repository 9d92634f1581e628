/** Renders Markdown as React elements, so HTML in the source stays text. */
import { Lexer } from 'marked';
import type { MarkedToken, Token, Tokens } from 'marked';
import type { ReactNode } from 'react';
import { Fragment, createElement, useMemo } from 'react';
import './markdown.css';
import './table.css';

/** Resolves the paths in a page of the manual. In other texts, only `https:` links work. */
export interface MarkdownPaths {
  readonly renderLink: (path: string, label: ReactNode) => ReactNode;
  readonly findImage: (path: string) => string | undefined;
}

const TAGS = {
  paragraph: 'p',
  strong: 'b',
  em: 'i',
  del: 's',
  blockquote: 'blockquote',
  list_item: 'li',
} as const;

/** The anchor that GitHub gives a heading. */
const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');

function renderTable({ header, rows }: Tokens.Table, paths?: MarkdownPaths): ReactNode {
  const renderRow = (cells: readonly Tokens.TableCell[], y: number): ReactNode => (
    <tr key={y}>
      {cells.map((cell, key) =>
        createElement(cell.header ? 'th' : 'td', { key }, renderTokens(cell.tokens, paths)),
      )}
    </tr>
  );
  return (
    <div className="markdown__table" tabIndex={0}>
      <table className="table">
        <thead>{renderRow(header, 0)}</thead>
        <tbody>{rows.map(renderRow)}</tbody>
      </table>
    </div>
  );
}

function renderLink({ href }: Tokens.Link, label: ReactNode, paths?: MarkdownPaths): ReactNode {
  if (!href.startsWith('https://')) return paths?.renderLink(href, label) ?? label;
  return (
    <a href={href} target="_blank" rel="noreferrer">
      {label}
    </a>
  );
}

function renderImage({ href, text }: Tokens.Image, paths?: MarkdownPaths): ReactNode {
  const url = paths?.findImage(href);
  return url === undefined ? text : <img src={url} alt={text} />;
}

function renderHeading(
  { depth, text }: Tokens.Heading,
  content: ReactNode,
  paths?: MarkdownPaths,
): ReactNode {
  // The surrounding panel or dialog has the level 2 heading. Only the manual's pages always have a title.
  const level = paths ? Math.min(depth + 2, 6) : depth <= 2 ? 3 : 4;
  return createElement(
    `h${level}`,
    paths && { 'data-anchor': toAnchor(text), tabIndex: -1 },
    content,
  );
}

function renderToken(token: MarkedToken, paths?: MarkdownPaths): ReactNode {
  const content = 'tokens' in token && token.tokens && renderTokens(token.tokens, paths);
  switch (token.type) {
    case 'paragraph':
    case 'strong':
    case 'em':
    case 'del':
    case 'blockquote':
    case 'list_item':
      return createElement(TAGS[token.type], null, content);
    case 'heading':
      return renderHeading(token, content, paths);
    case 'list':
      return createElement(
        token.ordered ? 'ol' : 'ul',
        { start: token.start || undefined },
        renderTokens(token.items, paths),
      );
    case 'table':
      return renderTable(token, paths);
    case 'link':
      return renderLink(token, content, paths);
    case 'image':
      return renderImage(token, paths);
    case 'code':
      return <pre translate="no">{token.text}</pre>;
    case 'codespan':
      return <code>{token.text}</code>;
    case 'br':
    case 'hr':
      return createElement(token.type);
    case 'text':
    case 'escape':
      return content || token.text;
    default:
      return token.raw;
  }
}

const renderTokens = (tokens: readonly Token[], paths?: MarkdownPaths): ReactNode =>
  tokens.map((token, at) => (
    <Fragment key={at}>{renderToken(token as MarkedToken, paths)}</Fragment>
  ));

export function Markdown({
  text,
  paths,
}: {
  readonly text: string;
  readonly paths?: MarkdownPaths;
}): ReactNode {
  const tokens = useMemo(() => Lexer.lex(text), [text]);
  return <div className="markdown">{renderTokens(tokens, paths)}</div>;
}
