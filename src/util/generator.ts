/** The name by which the product marks the pictures and pages that it writes, and knows them again. */
export const generator = 'HA Cluster Designer';
