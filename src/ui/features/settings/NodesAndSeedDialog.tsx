/** The dialog for the node count and the random seed. Changes to either apply immediately. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { NodeCountPicker, SeedField } from './RunSetupPickers';

export function NodesAndSeedDialog(): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="setup">
      <div className="nodes-and-seed">
        <NodeCountPicker />
        <SeedField />
      </div>
      <p className="setup__intro">{t('cluster.help')}</p>
    </div>
  );
}
