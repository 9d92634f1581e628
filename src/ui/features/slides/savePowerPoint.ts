/** Downloads a deck as a PowerPoint file. */
import i18next from 'i18next';
import type { Deck } from '../../../export/slides/slideTypes';
import { downloadBlob, toFileName } from '../../lib/download';
import { svgToPng } from '../export/rasterizeSvg';

const FILE_TYPE = 'application/vnd.openxmlformats-officedocument.presentationml.presentation';

function readAsDataUrl(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(reader.result as string));
    reader.addEventListener('error', () => reject(reader.error));
    reader.readAsDataURL(blob);
  });
}

/** `onProgress` gets the share of the pictures that are done. */
export async function savePowerPoint(
  deck: Pick<Deck, 'title' | 'slides'>,
  onProgress: (share: number) => void,
): Promise<void> {
  const { writePowerPointFile } = await import('../../../export/slides/powerPointFile');
  const total = deck.slides.flatMap(({ pictures }) => pictures).length;
  let done = 0;
  const bytes = await writePowerPointFile(deck, i18next.t('slides.link'), async (svg) => {
    const url = await readAsDataUrl(await svgToPng(svg));
    onProgress(++done / total);
    return url;
  });
  downloadBlob(`${toFileName(deck.title)}.pptx`, new Blob([bytes], { type: FILE_TYPE }));
}
