/** The leaders to which a write can be sent. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNode } from '../../../lib/nodeNames';
import { listWriteTargets, sendWrite } from '../../state/actions/sendWrite';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { PageMenuItem } from './pageMenuItems';

export function WriteMenuItems(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useSessionTick();
  const { world } = app.session;
  return listWriteTargets(world).map((node) => (
    <PageMenuItem
      key={node}
      label={t('write.to', { node: formatNode(node) })}
      description={t('write.leader', { term: world.node(node).belief.attempt })}
      onAction={() => sendWrite(app, node)}
    />
  ));
}
