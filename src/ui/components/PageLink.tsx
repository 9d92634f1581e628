/** A link within this site. A plain click stays in the page, and any other click is left to the browser. */
import type { ComponentProps, ReactNode } from 'react';
import { getUrlWithFragment } from '../lib/pageUrl';

export interface PageLinkProps extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly fragment: string;
  readonly onFollow: (fragment: string) => unknown;
}

export function PageLink({ fragment, onFollow, children, ...link }: PageLinkProps): ReactNode {
  return (
    <a
      {...link}
      href={getUrlWithFragment(fragment)}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
        event.preventDefault();
        onFollow(fragment);
      }}
    >
      {children}
    </a>
  );
}
