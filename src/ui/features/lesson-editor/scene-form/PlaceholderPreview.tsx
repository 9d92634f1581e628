/**
 * Shows a text with its placeholders replaced by the run's metrics. Renders nothing if the text has
 * no placeholders.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { SceneDryRun } from '../../../../lessons';
import { fillPlaceholders } from '../../../../lessons';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';

interface Props {
  readonly text: string;
  readonly preview: ScenePreviewResult | null;
  /** The previewed instance of a scene that varies. Its values are shown instead. */
  readonly instance?: SceneDryRun | null;
}

export function PlaceholderPreview({ text, preview, instance }: Props): ReactNode {
  const { t } = useTranslation();
  if (!isPreviewReady(preview) || !text.includes('{{')) return null;
  const filled =
    instance?.fill(text) ??
    fillPlaceholders(text, preview.run, preview.from, preview.until ?? preview.run.frontier);
  return (
    <p className="note">
      {t('writing.reads')} <bdi>{filled}</bdi>
    </p>
  );
}
