/** Saves the run as one HTML file, which needs no site: the embedded view, or the single-file build itself. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isSingleFileBuild } from '../../lib/detectHosting';
import { downloadText } from '../../lib/download';
import { findReachWarning, getShareUrl } from '../../lib/shareUrl';
import { fetchSiteFile, readSingleFile } from '../../lib/siteFiles';
import { useApp } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { getRunFileName } from '../../state/persistence/openAndSaveRuns';
import { listPrograms } from '../../state/programs/assignmentLink';
import { ExportButton } from '../notices/ExportButton';
import { escapeAttribute } from './embedCode';

async function buildPage(fragment: string): Promise<string> {
  const page = isSingleFileBuild
    ? readSingleFile()
    : new TextDecoder().decode(await fetchSiteFile('embed.html'));
  // Only a self-contained page allows its script by a hash.
  if (!page.includes("script-src 'sha256-"))
    throw new Error('embed.html is missing from this site');
  const site =
    findReachWarning() === null ? ` data-site="${escapeAttribute(getShareUrl(''))}"` : '';
  return page.replace('<html', () => `<html data-run="${fragment}"${site}`);
}

export function SavePageButton({ link }: { readonly link: string }): ReactNode {
  const { t } = useTranslation();
  const { session, runAccess } = useApp();
  const losesClusters = useComparison() !== null && !isSingleFileBuild;
  const needsSandbox = !isSingleFileBuild && listPrograms(runAccess.content(false)).length > 0;
  return (
    <ExportButton
      label={t(losesClusters ? 'share.pageFirst' : 'share.page')}
      tip={t('share.pageTip')}
      disabledReason={needsSandbox ? t('share.pageProgram') : null}
      save={async () =>
        downloadText(`${getRunFileName(session)}.html`, await buildPage(link), 'text/html')
      }
    />
  );
}
