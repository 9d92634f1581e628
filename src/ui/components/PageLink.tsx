/** A link within this site. A plain click stays in the page, and any other click is left to the browser. */
import type { ComponentProps, ReactNode } from 'react';
import { getRouteUrl } from '../lib/route';
import type { Route } from '../lib/route';

export interface PageLinkProps extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly to: Route;
  readonly onFollow: (route: Route) => unknown;
}

export function PageLink({ to, onFollow, children, ...link }: PageLinkProps): ReactNode {
  return (
    <a
      {...link}
      href={getRouteUrl(to)}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
        event.preventDefault();
        onFollow(to);
      }}
    >
      {children}
    </a>
  );
}
