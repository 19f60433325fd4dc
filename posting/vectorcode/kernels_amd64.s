// kernels.go describes these functions, and has their plain twins.

#include "textflag.h"

#define CLEAR_SUMS \
	VXORPS Y0, Y0, Y0; \
	VXORPS Y1, Y1, Y1; \
	VXORPS Y2, Y2, Y2; \
	VXORPS Y3, Y3, Y3

// ADD_SUMS adds all numbers of Y0 to Y3, and leaves the result in X0.
#define ADD_SUMS \
	VADDPS       Y1, Y0, Y0; \
	VADDPS       Y3, Y2, Y2; \
	VADDPS       Y2, Y0, Y0; \
	VEXTRACTF128 $1, Y0, X1; \
	VADDPS       X1, X0, X0; \
	VHADDPS      X0, X0, X0; \
	VHADDPS      X0, X0, X0; \
	VZEROUPPER

#define PRODUCT(offset, sum) \
	VMOVUPS     offset(SI), Y4; \
	VFMADD231PS offset(DI), Y4, sum

// DIFFERENCE puts 8 components of v - weight·center in Y4. Y8 contains the weight.
#define DIFFERENCE(offset) \
	VMOVUPS      offset(SI), Y4; \
	VFNMADD231PS offset(DI), Y8, Y4

#define SQUARE(offset, sum) \
	DIFFERENCE(offset); \
	VFMADD231PS Y4, Y4, sum

// QUANTIZE writes a byte of signs and a byte of large components. Y9 contains the threshold, and Y10 all bits but the sign.
#define QUANTIZE(offset, at, sum, largeSum) \
	DIFFERENCE(offset); \
	VMOVMSKPS Y4, AX; \
	MOVB      AX, at(DX); \
	VANDPS    Y10, Y4, Y4; \
	VADDPS    Y4, sum, sum; \
	VCMPPS    $14, Y9, Y4, Y5; \
	VMOVMSKPS Y5, AX; \
	MOVB      AX, (24+at)(DX); \
	VANDPS    Y5, Y4, Y4; \
	VADDPS    Y4, largeSum, largeSum

// func productAVX2(v, center *float32, n int) float32
TEXT ·productAVX2(SB), NOSPLIT, $0-28
	MOVQ v+0(FP), SI
	MOVQ center+8(FP), DI
	MOVQ n+16(FP), CX
	CLEAR_SUMS

loop:
	PRODUCT(0, Y0)
	PRODUCT(32, Y1)
	PRODUCT(64, Y2)
	PRODUCT(96, Y3)
	ADDQ $128, SI
	ADDQ $128, DI
	SUBQ $32, CX
	JG   loop
	ADD_SUMS
	MOVSS X0, ret+24(FP)
	RET

// func squareAVX2(v, center *float32, n int, weight float32) float32
TEXT ·squareAVX2(SB), NOSPLIT, $0-36
	MOVQ         v+0(FP), SI
	MOVQ         center+8(FP), DI
	MOVQ         n+16(FP), CX
	VBROADCASTSS weight+24(FP), Y8
	CLEAR_SUMS

loop:
	SQUARE(0, Y0)
	SQUARE(32, Y1)
	SQUARE(64, Y2)
	SQUARE(96, Y3)
	ADDQ $128, SI
	ADDQ $128, DI
	SUBQ $32, CX
	JG   loop
	ADD_SUMS
	MOVSS X0, ret+32(FP)
	RET

// func quantizeAVX2(v, center *float32, groups *queryGroup, n int, weight, threshold float32) float32
TEXT ·quantizeAVX2(SB), NOSPLIT, $0-44
	MOVQ         v+0(FP), SI
	MOVQ         center+8(FP), DI
	MOVQ         groups+16(FP), DX
	MOVQ         n+24(FP), CX
	VBROADCASTSS weight+32(FP), Y8
	VBROADCASTSS threshold+36(FP), Y9
	VPCMPEQD     Y10, Y10, Y10
	VPSRLD       $1, Y10, Y10
	CLEAR_SUMS

group:
	MOVQ $12, BX // a group has 24 bytes of signs, and then 24 bytes of large components

pair:
	QUANTIZE(0, 0, Y0, Y2)
	QUANTIZE(32, 1, Y1, Y3)
	ADDQ $64, SI
	ADDQ $64, DI
	ADDQ $2, DX
	DECQ BX
	JG   pair
	ADDQ $24, DX
	DECQ CX
	JG   group
	VADDPS Y2, Y2, Y2
	VADDPS Y3, Y3, Y3
	ADD_SUMS
	MOVSS X0, ret+40(FP)
	RET

// WITHIN is one step of a Hadamard transform within a register. Y8 contains the partner of each component, and mask selects the
// components that become differences.
#define WITHIN(r, mask) \
	VSUBPS   r, Y8, Y9; \
	VADDPS   r, Y8, r; \
	VBLENDPS mask, Y9, r, r

// MIX8 loads 8 components, multiplies them by their signs, and transforms them.
#define MIX8(offset, r) \
	VMOVUPS    offset(SI), r; \
	VMULPS     offset(DX), r, r; \
	VPERMILPS  $0xb1, r, Y8; \
	WITHIN(r, $0xaa); \
	VPERMILPS  $0x4e, r, Y8; \
	WITHIN(r, $0xcc); \
	VPERM2F128 $1, r, r, Y8; \
	WITHIN(r, $0xf0)

// BETWEEN replaces a and b by their sum and their difference.
#define BETWEEN(a, b) \
	VSUBPS  b, a, Y8; \
	VADDPS  b, a, a; \
	VMOVAPS Y8, b

// func mixAVX2(dst, v, signs *float32, n int)
TEXT ·mixAVX2(SB), NOSPLIT, $0-32
	MOVQ dst+0(FP), DI
	MOVQ v+8(FP), SI
	MOVQ signs+16(FP), DX
	MOVQ n+24(FP), CX

loop:
	MIX8(0, Y0)
	MIX8(32, Y1)
	MIX8(64, Y2)
	MIX8(96, Y3)
	MIX8(128, Y4)
	MIX8(160, Y5)
	MIX8(192, Y6)
	MIX8(224, Y7)
	BETWEEN(Y0, Y1)
	BETWEEN(Y2, Y3)
	BETWEEN(Y4, Y5)
	BETWEEN(Y6, Y7)
	BETWEEN(Y0, Y2)
	BETWEEN(Y1, Y3)
	BETWEEN(Y4, Y6)
	BETWEEN(Y5, Y7)
	BETWEEN(Y0, Y4)
	BETWEEN(Y1, Y5)
	BETWEEN(Y2, Y6)
	BETWEEN(Y3, Y7)
	VMOVUPS Y0, 0(DI)
	VMOVUPS Y1, 32(DI)
	VMOVUPS Y2, 64(DI)
	VMOVUPS Y3, 96(DI)
	VMOVUPS Y4, 128(DI)
	VMOVUPS Y5, 160(DI)
	VMOVUPS Y6, 192(DI)
	VMOVUPS Y7, 224(DI)
	ADDQ    $256, DI
	ADDQ    $256, SI
	ADDQ    $256, DX
	SUBQ    $64, CX
	JG      loop
	VZEROUPPER
	RET

// COUNT adds the number of differing signs in a word to R10, and the number of large components among them to R11. AVX2 cannot count bits.
#define COUNT(offset, r, s) \
	MOVQ    offset(SI), r; \
	XORQ    offset(DX), r; \
	MOVQ    (24+offset)(DX), s; \
	ANDQ    r, s; \
	POPCNTQ r, r; \
	POPCNTQ s, s; \
	ADDQ    r, R10; \
	ADDQ    s, R11

// func estimatesAVX2(codes *uint64, out *float32, n int, groups *queryGroup, nGroups int, weight, far, slope, shift float32)
TEXT ·estimatesAVX2(SB), NOSPLIT, $0-56
	MOVQ   codes+0(FP), SI
	MOVQ   out+8(FP), DI
	MOVQ   n+16(FP), CX
	MOVQ   groups+24(FP), R8
	MOVQ   nGroups+32(FP), R9
	VMOVSS weight+40(FP), X4
	VMOVSS far+44(FP), X5
	VMOVSS slope+48(FP), X6
	VMOVSS shift+52(FP), X7
	IMULQ  $48, R9
	ADDQ   R8, R9 // the end of the groups

code:
	VMULSS (SI), X4, X0
	VADDSS X5, X0, X0
	VMOVSS 4(SI), X1
	ADDQ   $8, SI
	MOVQ   R8, DX
	XORL   R10, R10
	XORL   R11, R11

group:
	COUNT(0, AX, BX)
	COUNT(8, R12, R13)
	COUNT(16, AX, BX)
	ADDQ $24, SI
	ADDQ $48, DX
	CMPQ DX, R9
	JB   group
	LEAQ       (R10)(R11*2), R10
	VCVTSI2SSL R10, X4, X2
	VMULSS     X6, X2, X2
	VADDSS     X7, X2, X2
	VMULSS     X1, X2, X2
	VADDSS     X2, X0, X0
	VMOVSS     X0, (DI)
	ADDQ       $4, DI
	DECQ       CX
	JG         code
	RET
