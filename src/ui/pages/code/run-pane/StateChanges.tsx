/** The variables that the current step changed. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNodeNames } from '../../../../lib/nodeNames';
import { Chip } from '../../../components/Chip';
import { useApp } from '../../../state/context/appContext';
import { diffVariables, getChangedVariables } from '../../../features/inspector/node/variableDiff';
import { useCaptionEventDetails } from './useCaptionEventDetails';

export function StateChanges(): ReactNode {
  const { t } = useTranslation();
  const { presentation, programLanguage } = useApp().session.algorithm;
  const step = useCaptionEventDetails();
  const variables = step?.after
    ? diffVariables(presentation, step.after, step.before, programLanguage)
    : [];
  const owner = step?.node ? `${formatNodeNames(step.node)} · ` : '';
  return (
    <ul className="state-changes" aria-label={t('editor.changes')}>
      {getChangedVariables(variables).map(({ name, was, value }, at) => (
        <li key={name} translate="no">
          <Chip tone="highlight">{`${at === 0 ? owner : ''}${name}: ${was} → ${value}`}</Chip>
        </li>
      ))}
    </ul>
  );
}
