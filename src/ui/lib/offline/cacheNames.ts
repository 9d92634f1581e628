/** Cache names include the app's folder, because one origin may host several copies of the app. */
export const getCacheName = (folder: string, name: string): string => `conclave ${folder} ${name}`;
