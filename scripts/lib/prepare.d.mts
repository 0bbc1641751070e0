export declare function prepareDesigns(folder?: string): string;
