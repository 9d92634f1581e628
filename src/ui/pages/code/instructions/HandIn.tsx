/** Says how to hand in a lab, and offers its file. A SCORM activity has a Submit button instead. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { isScormPackage } from '../../../lib/detectHosting';
import { isExample } from '../drafts/assignmentStore';
import { draftStore, hasExampleName } from '../drafts/draftStore';
import { downloadDraft } from '../drafts/programFiles';

export function HandIn(): ReactNode {
  const { t } = useTranslation();
  const { draft } = useStore(draftStore);
  if (isScormPackage || isExample(draft) || (hasExampleName(draft) && !draft.assignment))
    return null;
  return (
    <>
      <p>{t('assignment.handIn')}</p>
      <Button variant="outlined" onPress={downloadDraft}>
        {t('assignment.download')}
      </Button>
    </>
  );
}
