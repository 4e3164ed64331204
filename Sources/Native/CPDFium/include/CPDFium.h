// The PDFium library, loaded when a PDF is first opened.
//
// Its wheel has no headers, so this declares the functions of its stable C interface that Quorum uses. Call them only
// after `quorum_pdfium_load` succeeds, and from one thread at a time.
#pragma once

#include <stddef.h>

/// Loads the library if necessary. Returns NULL on success, or the loader's error message. Thread-safe.
const char *quorum_pdfium_load(void);

typedef struct fpdf_document_t__ *FPDF_DOCUMENT;
typedef struct fpdf_page_t__ *FPDF_PAGE;
typedef struct fpdf_pageobject_t__ *FPDF_PAGEOBJECT;
typedef struct fpdf_pageobjectmark_t__ *FPDF_PAGEOBJECTMARK;
typedef struct fpdf_font_t__ *FPDF_FONT;
typedef struct fpdf_textpage_t__ *FPDF_TEXTPAGE;
typedef struct { float left, top, right, bottom; } FS_RECTF;
typedef struct { float a, b, c, d, e, f; } FS_MATRIX;

#define FPDF_ERR_PASSWORD 4
#define FPDF_ERR_SECURITY 5
#define FPDF_PAGEOBJ_TEXT 1
#define FPDF_PAGEOBJ_IMAGE 3
#define FPDF_PAGEOBJ_FORM 5

void FPDF_InitLibrary(void);
unsigned long FPDF_GetLastError(void);
FPDF_DOCUMENT FPDF_LoadDocument(const char *path, const char *password);
void FPDF_CloseDocument(FPDF_DOCUMENT document);
int FPDF_GetPageCount(FPDF_DOCUMENT document);

FPDF_PAGE FPDF_LoadPage(FPDF_DOCUMENT document, int index);
void FPDF_ClosePage(FPDF_PAGE page);
int FPDF_GetPageBoundingBox(FPDF_PAGE page, FS_RECTF *box);
int FPDFPage_CountObjects(FPDF_PAGE page);
FPDF_PAGEOBJECT FPDFPage_GetObject(FPDF_PAGE page, int index);
int FPDFPageObj_GetType(FPDF_PAGEOBJECT object);
int FPDFPageObj_GetBounds(FPDF_PAGEOBJECT object, float *left, float *bottom, float *right, float *top);
int FPDFFormObj_CountObjects(FPDF_PAGEOBJECT form);
FPDF_PAGEOBJECT FPDFFormObj_GetObject(FPDF_PAGEOBJECT form, unsigned long index);
int FPDFPageObj_GetMatrix(FPDF_PAGEOBJECT object, FS_MATRIX *matrix);
int FPDFPageObj_GetFillColor(FPDF_PAGEOBJECT object, unsigned *red, unsigned *green, unsigned *blue, unsigned *alpha);
FPDF_FONT FPDFTextObj_GetFont(FPDF_PAGEOBJECT object);
size_t FPDFFont_GetBaseFontName(FPDF_FONT font, void *buffer, size_t capacity);

int FPDFPageObj_CountMarks(FPDF_PAGEOBJECT object);
FPDF_PAGEOBJECTMARK FPDFPageObj_GetMark(FPDF_PAGEOBJECT object, unsigned long index);
int FPDFPageObj_RemoveMark(FPDF_PAGEOBJECT object, FPDF_PAGEOBJECTMARK mark);
int FPDFPageObjMark_GetParamBlobValue(
    FPDF_PAGEOBJECTMARK mark, const char *key, void *buffer, unsigned long capacity, unsigned long *length);

FPDF_TEXTPAGE FPDFText_LoadPage(FPDF_PAGE page);
void FPDFText_ClosePage(FPDF_TEXTPAGE text);
int FPDFText_CountChars(FPDF_TEXTPAGE text);
unsigned int FPDFText_GetUnicode(FPDF_TEXTPAGE text, int index);
int FPDFText_IsHyphen(FPDF_TEXTPAGE text, int index);
int FPDFText_HasUnicodeMapError(FPDF_TEXTPAGE text, int index);
double FPDFText_GetFontSize(FPDF_TEXTPAGE text, int index);
int FPDFText_GetMatrix(FPDF_TEXTPAGE text, int index, FS_MATRIX *matrix);
int FPDFText_GetCharOrigin(FPDF_TEXTPAGE text, int index, double *x, double *y);
int FPDFText_GetLooseCharBox(FPDF_TEXTPAGE text, int index, FS_RECTF *box);
int FPDFText_GetCharBox(FPDF_TEXTPAGE text, int index, double *left, double *right, double *bottom, double *top);
int FPDFText_IsGenerated(FPDF_TEXTPAGE text, int index);
FPDF_PAGEOBJECT FPDFText_GetTextObject(FPDF_TEXTPAGE text, int index);
