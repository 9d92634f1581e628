/** Removes the speaker notes from a scenario or a scene that students get. */
export const omitSpeakerNotes = <T extends { readonly notes?: string }>({
  notes: _,
  ...rest
}: T): Omit<T, 'notes'> => rest;
