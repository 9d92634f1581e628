/** A link that opens built-in material. */
import type { ReactNode } from 'react';
import type { Material } from '../../../scenario/links/shortLinks';
import type { PageLinkProps } from '../../components/PageLink';
import { PageLink } from '../../components/PageLink';
import type { LessonRoute } from '../../lib/route';
import { useApp } from '../../state/context/appContext';

interface Props extends Omit<PageLinkProps, 'to' | 'onFollow'> {
  readonly to: Material | LessonRoute;
}

export function MaterialLink({ to, ...link }: Props): ReactNode {
  const { modes } = useApp();
  return <PageLink {...link} to={to} onFollow={modes.navigate} />;
}
