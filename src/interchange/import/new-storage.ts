/** The kinds of storage that an import can give a new cluster. */

/** `san` leaves open how the nodes are connected to it. */
export const newStorageKinds = ['san', 'fibre_channel', 'iscsi', 'sas', 'storage_spaces_direct'] as const;
export type NewStorageKind = (typeof newStorageKinds)[number];
